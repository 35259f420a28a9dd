- name: Note what is skipped
  ansible.builtin.set_fact:
    eb_notes: "{{ eb_notes | default([]) + [note] }}"
