# Each condition has the keys holds and otherwise.
- name: Check the conditions
  ansible.builtin.assert:
    quiet: true
    that: item.holds
    fail_msg: "{{ item.otherwise }}"
  run_once: true
  loop: "{{ conditions }}"
  loop_control:
    label: "{{ index }}"
    index_var: index
