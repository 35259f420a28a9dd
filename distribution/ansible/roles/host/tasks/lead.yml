# A refusal is not an error, because the exchange runs under any leader.
- name: Take the leadership back
  ansible.builtin.command: /opt/everbook/bin/everbook switchover --config {{ eb_config }} --to {{ inventory_hostname }}
  register: eb_returned
  changed_when: eb_returned.rc == 0
  failed_when: eb_returned.rc > 1
