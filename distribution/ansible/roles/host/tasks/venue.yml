# An apply is repeated if it fails, because an election can interrupt it.
- name: Register the services' keys
  ansible.builtin.command:
    cmd: "{{ eb_apply }} /dev/stdin"
    stdin: "{{ lookup('ansible.builtin.template', 'keys.yaml.j2', template_vars={'revoked': []}) }}"
  when: not ansible_check_mode
  register: eb_registered
  until: eb_registered.rc == 0
  changed_when: eb_registered.rc == 0 and (eb_registered.stdout_lines[-1] | from_json).executed > 0

- name: Revoke the keys of services that have left the inventory
  ansible.builtin.command:
    cmd: "{{ eb_apply }} /dev/stdin"
    stdin: "{{ lookup('ansible.builtin.template', 'keys.yaml.j2') }}"
  vars:
    revoked: "{{ (eb_registered.stdout_lines[-1] | from_json).kept | select('search', 'firm 1\\b') | join(' ')
      | regex_findall('\\b(?:gateway|history)@[\\w.-]+') | reject('in', skipped) | list }}"
    skipped: "{{ eb_skipped | intersect(groups.gateways | default([])) | map('regex_replace', '^', 'gateway@') | list
      + eb_skipped | intersect(groups.history | default([])) | map('regex_replace', '^', 'history@') | list }}"
  when: not ansible_check_mode and revoked | length > 0
  changed_when: true
  register: eb_revoked
  until: eb_revoked.rc | default(0) == 0

- name: Apply your venue file
  when: everbook_venue != ""
  vars:
    venue: "{{ [inventory_dir, everbook_venue] | path_join }}"
  block:
    - name: Copy the venue file and the public keys
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /etc/everbook/venue/
        mode: "600"
      loop: "{{ [venue] + query('ansible.builtin.fileglob', venue | dirname ~ '/*.pub') }}"

    - name: Apply the venue file
      ansible.builtin.command: "{{ eb_apply }} /etc/everbook/venue/{{ venue | basename | quote }}"
      when: not ansible_check_mode
      register: eb_applied
      until: eb_applied.rc == 0
      changed_when: eb_applied.rc == 0 and (eb_applied.stdout_lines[-1] | from_json).executed > 0
