# A unit is outdated if it does not run, or started before one of its files changed. Unlike a handler, this survives an
# interrupted run. The start time is rounded down to a second.
- name: Check for changes since the start of {{ unit }}
  ansible.builtin.shell: |
    set -e
    systemctl is-active --quiet {{ unit }} || exec echo stopped
    started=$(date -d "$(TZ=UTC systemctl show --value -p ExecMainStartTimestamp {{ unit }})" +%s)
    find /opt/everbook /etc/default/everbook {{ reads }} ! -type d -newermt "@$((started + 1))"
  check_mode: false
  changed_when: false
  register: eb_outdated
