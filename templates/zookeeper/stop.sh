#!/usr/bin/env bash
# Before this server stops: waits until the others are a majority that serves.
set -u
. /etc/cpgen/config/functions.sh
. /etc/cpgen/live/stopping.sh
. /etc/cpgen/live/majority.sh

keep_time_limit
hold 2181 is_serving
: >/tmp/hold
