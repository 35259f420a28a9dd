- name: Report what was skipped
  ansible.builtin.debug:
    msg: "{{ item }}"
  run_once: true
  loop: "{{ (hosts + notes) | unique }}"
  loop_control:
    label: skipped
  vars:
    hosts: "{{ eb_skipped | map('regex_replace', '^(.*)$',
      'Skipped \\1, which did not respond or is outside --limit. Run deploy for it later.') | list }}"
    notes: "{{ groups.eb_reached | map('extract', hostvars) | selectattr('eb_notes', 'defined') | map(attribute='eb_notes')
      | flatten }}"
