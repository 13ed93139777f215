#!/usr/bin/env bash
# Before this controller stops: waits until the others are a majority that has all metadata. If the platform is removed, it also
# waits for the brokers: each needs a controller to approve its shutdown, and nothing else ends its wait of five minutes.
set -u
. /etc/cpgen/config/functions.sh
. /etc/cpgen/live/jolokia.sh
. /etc/cpgen/live/stopping.sh
. /etc/cpgen/live/majority.sh

# last_brokers: prints why the brokers still need this controller.
last_brokers() {
  has_brokers 0 || return 0
  await_services
  ! is_removed || echo "the platform is removed, and its brokers stop first"
}

keep_time_limit
read -r first </etc/cpgen/live/members
hold "${first##*:}" is_voting last_brokers
: >/tmp/hold
