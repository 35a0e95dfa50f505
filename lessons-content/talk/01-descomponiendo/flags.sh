# Prints the flags of a running process, one per line: sh flags.sh MACHINE PROGRAM
ssh "$1" pgrep -a "$2" | tr ' ' '\n' | grep -e '^-'
