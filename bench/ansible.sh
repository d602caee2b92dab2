#!/bin/sh
# Two DRBD resources, LVM and two file systems: apply against an Ansible playbook. Needs Debian's package ansible.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

command -v ansible-playbook > /dev/null || { echo 'bench: ansible-playbook is missing (apt-get install ansible)' >&2; exit 1; }
file=$own/pair.yaml
cp bench/support/pair.yaml "$file"

playbook() {
  ANSIBLE_PIPELINING=1 ansible-playbook --inventory alpha,beta, --ssh-common-args "-F $labs/bench-pair/ssh_config" \
    bench/support/pair-playbook.yml < /dev/null
}
apply() { ./cairn apply --yes --lab -f "$file"; }

fresh_nodes "$file"
ansible_first=$(measure playbook)
ansible_again=$(measure playbook)
fresh_nodes "$file"
cairn_first=$(measure apply)
cairn_again=$(for _ in 1 2 3; do measure apply; done | median)

row() { printf '%-14s %8s ms %8s ms %8s\n' "$1" "$2" "$3" "$(ratio "$3" "$2")"; }
printf '%-14s %11s %11s %8s\n' '' Cairn Ansible ratio
row 'first run' "$cairn_first" "$ansible_first"
row 'nothing to do' "$cairn_again" "$ansible_again"
