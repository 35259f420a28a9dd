- name: Check whether the service is outdated
  ansible.builtin.import_tasks: outdated.yml

- name: Start {{ unit }}
  ansible.builtin.systemd:
    name: "{{ unit }}"
    state: restarted
    enabled: true
    daemon_reload: true
  when: eb_outdated.stdout != "" or unit not in eb_host.enabled

- name: Wait for {{ unit }}
  ansible.builtin.uri:
    url: http://{{ health }}
    use_proxy: false
  when: health is defined and not ansible_check_mode
  register: eb_health
  until: eb_health.status == 200
  retries: "{{ everbook_wait | int // 3 }}"
  delay: 3
