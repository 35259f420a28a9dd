# Selects the release and the environment with which processes start from now on.
- name: Link the release, and install its users and units
  ansible.builtin.shell: |
    set -e
    link() { [ "$(readlink "$2")" = "$1" ] || ln -sfTv "$1" "$2"; }
    link {{ eb_release }} /opt/everbook
    link /opt/everbook/bin/everbook /usr/local/bin/everbook
    install -CDv -m 644 -t /etc/sysusers.d /opt/everbook/sysusers.d/*
    install -CDv -m 644 -t /etc/systemd/system /opt/everbook/systemd/*
    systemd-sysusers everbook.conf
    systemctl daemon-reload
    # The file would lower higher limits, and a container cannot change those of its host.
    limit=$(sed -n 's/^net.core.rmem_max = //p' /opt/everbook/sysctl.d/60-everbook.conf)
    if ! systemd-detect-virt --quiet --container && [ "$(sysctl -n net.core.rmem_max)" -lt "$limit" ]; then
        install -Dv -m 644 -t /etc/sysctl.d /opt/everbook/sysctl.d/60-everbook.conf
        sysctl -p /etc/sysctl.d/60-everbook.conf
    fi
  register: eb_activated
  changed_when: eb_activated.stdout != ""

- name: Write the services' environment
  ansible.builtin.template:
    src: environment.j2
    dest: /etc/default/everbook
    mode: "600"
  vars:
    variables: "{{ listeners | combine(everbook_environment) }}"
    listeners:
      EVERBOOK_CONSOLE_ARGS: --listen {{ everbook_console_listen }}
      EVERBOOK_METRICS_ALSO: "{{ everbook_address }}"
      EVERBOOK_GATEWAY_ARGS: --metrics {{ everbook_gateway_metrics }}
      EVERBOOK_HISTORY_ARGS: --metrics {{ everbook_history_metrics }}
