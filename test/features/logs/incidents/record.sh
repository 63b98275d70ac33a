#!/bin/bash
# Records a real cluster's logs during one incident, into recorded/SYSTEM-CAUSE-MEMBERS.log. Needs Linux and root.
#
#     test/features/logs/incidents/record.sh serf|redis CAUSE MEMBERS
#
# Each member has its own network namespace, behind a router that drops packets silently, as a firewall does.
# The fault is at web-2; a partition separates web-1 and web-2 from the rest.
set -eu
[ "${4-}" = inside ] || exec unshare --net --mount-proc --pid --fork --kill-child "$0" "$1" "$2" "$3" inside
system=$1 cause=$2 members=$(seq "$3")
output=$(realpath "$(dirname "$0")")/recorded/$1-$2-$3.log
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
export TZ=UTC
declare -a namespace pid

at() { nsenter --net --target "${namespace[$1]}" "${@:2}"; }
drop() { ip rule add "$@" priority 100 blackhole; }
heal() { while ip rule del priority 100 2>/dev/null; do :; done; }
pause() { kill -STOP "${pid[2]}"; sleep "$1"; kill -CONT "${pid[2]}"; }

start() {
  local command
  if [ "$system" = serf ]; then
    command=(serf agent -node "web-$1" -bind "192.0.2.$1" -snapshot "$1.snapshot" -rejoin)
    [ "$1" = 1 ] || command+=(-retry-join 192.0.2.1 -retry-interval 1s)
  else
    command=(./redis-server --protected-mode no --save '' --cluster-enabled yes --cluster-config-file "$1.conf"
      --cluster-node-timeout 3000)
  fi
  nsenter --net --target "${namespace[$1]}" "${command[@]}" >>"web-$1.log" 2>&1 &
  pid[$1]=$!
}

stop() {
  if [ "$system" = serf ]; then at "$1" serf leave >/dev/null; else kill -TERM "${pid[$1]}"; fi
  wait "${pid[$1]}" || true
}

# Redis is one binary that acts according to its name.
[ "$system" = serf ] || ln -s "$(command -v redis-server || command -v redis-check-rdb)" redis-server
echo 1 >/proc/sys/net/ipv4/ip_forward
for i in $members; do
  unshare --net sleep infinity &
  namespace[i]=$!
  until [ "$(readlink /proc/$!/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.1; done
  ip link add name "to$i" type veth peer name eth0 netns "${namespace[i]}"
  ip address add 192.0.2.254 peer "192.0.2.$i" dev "to$i"
  ip link set "to$i" up
  at "$i" sh -c "ip link set lo up; ip address add 192.0.2.$i peer 192.0.2.254 dev eth0; ip link set eth0 up
    ip route add default via 192.0.2.254"
  start "$i"
done
sleep 4
[ "$system" = serf ] || at 1 redis-cli --cluster create $(printf '192.0.2.%s:6379 ' $members) --cluster-yes >/dev/null
sleep 6

case $cause in
  healthy) sleep 15 ;;
  crash) kill -KILL "${pid[2]}" ;;
  short-pause) pause 3.7 ;;
  long-pause) pause 15 ;;
  leave) stop 2 ;;
  rolling-restart) for i in $members; do stop "$i"; sleep 5; start "$i"; sleep 4; done ;;
  partition)
    for near in 1 2; do
      for far in $(seq 3 "$3"); do
        drop from "192.0.2.$near" to "192.0.2.$far"
        drop from "192.0.2.$far" to "192.0.2.$near"
      done
    done
    sleep 30; heal; sleep 20 ;;
  one-way) drop to 192.0.2.2; sleep 25; heal; sleep 20 ;;
  udp-blocked) drop to 192.0.2.2 ipproto udp; drop from 192.0.2.2 ipproto udp; sleep 15 ;;
  slow-accuser) for _ in $(seq 14); do pause 2; sleep 0.002; done ;;
  *) echo "unknown cause: $cause" >&2; exit 1 ;;
esac
sleep 15
tail -n +1 web-*.log >"$output"
