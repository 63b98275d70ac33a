;; Lists of stamps, 16 bits each, eight at a time. They say what `createPlainListOps` says, and a test holds them to it.
;; A place is the address of a list, and a length is in bytes and a multiple of 16.
(module
  (import "room" "memory" (memory 1))

  ;; Where `theirs` is newer, and not older than `oldest`, `mine` takes it over.
  (func (export "merge") (param $mine i32) (param $theirs i32) (param $oldest i32) (param $length i32)
    (local $at i32) (local $stamps v128)
    (loop $next
      (local.set $stamps (v128.load (i32.add (local.get $theirs) (local.get $at))))
      (v128.store
        (i32.add (local.get $mine) (local.get $at))
        (i16x8.max_u
          (v128.load (i32.add (local.get $mine) (local.get $at)))
          (v128.and
            (local.get $stamps)
            (i16x8.ge_u (local.get $stamps) (v128.load (i32.add (local.get $oldest) (local.get $at)))))))
      (local.set $at (i32.add (local.get $at) (i32.const 16)))
      (br_if $next (i32.lt_u (local.get $at) (local.get $length)))))

  ;; Copies a list without what is older than `oldest`, and answers how many stamps are left in it.
  (func (export "copy") (param $from i32) (param $to i32) (param $oldest i32) (param $length i32) (result i32)
    (local $at i32) (local $stamps v128) (local $kept v128) (local $counts v128)
    (loop $next
      (local.set $stamps (v128.load (i32.add (local.get $from) (local.get $at))))
      (local.set $kept
        (i16x8.ge_u (local.get $stamps) (v128.load (i32.add (local.get $oldest) (local.get $at)))))
      (local.set $counts (i16x8.sub (local.get $counts) (local.get $kept)))
      (v128.store (i32.add (local.get $to) (local.get $at)) (v128.and (local.get $stamps) (local.get $kept)))
      (local.set $at (i32.add (local.get $at) (i32.const 16)))
      (br_if $next (i32.lt_u (local.get $at) (local.get $length))))
    (local.set $counts (i32x4.extadd_pairwise_i16x8_u (local.get $counts)))
    (i32.add
      (i32.add (i32x4.extract_lane 0 (local.get $counts)) (i32x4.extract_lane 1 (local.get $counts)))
      (i32.add (i32x4.extract_lane 2 (local.get $counts)) (i32x4.extract_lane 3 (local.get $counts)))))

  ;; The member of whom the stamp is, when so many others in the list come before it.
  (func (export "nth") (param $list i32) (param $before i32) (result i32)
    (local $at i32) (local $there i32) (local $count i32)
    (local.set $at (local.get $list))
    (loop $next
      (local.set $there
        (i32.xor
          (i32.const 255)
          (i16x8.bitmask (i16x8.eq (v128.load (local.get $at)) (v128.const i64x2 0 0)))))
      (local.set $count (i32.popcnt (local.get $there)))
      (if (i32.ge_u (local.get $before) (local.get $count))
        (then
          (local.set $before (i32.sub (local.get $before) (local.get $count)))
          (local.set $at (i32.add (local.get $at) (i32.const 16)))
          (br $next))))
    ;; Takes out the lowest bit as often as somebody comes before.
    (block $found
      (loop $next
        (br_if $found (i32.eqz (local.get $before)))
        (local.set $there (i32.and (local.get $there) (i32.sub (local.get $there) (i32.const 1))))
        (local.set $before (i32.sub (local.get $before) (i32.const 1)))
        (br $next)))
    (i32.add
      (i32.shr_u (i32.sub (local.get $at) (local.get $list)) (i32.const 1))
      (i32.ctz (local.get $there)))))
