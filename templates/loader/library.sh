# Loads the shared file of this name.
# shellcheck disable=SC1090 # the shared file, or the loader that serves older pods
if [ -e /etc/cpgen/shared-scripts/functions.sh ]; then . "/etc/cpgen/shared-scripts/${BASH_SOURCE[0]##*/}"; else . /etc/cpgen/config/functions.sh; fi
