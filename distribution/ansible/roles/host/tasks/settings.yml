# The lines that init wrote stay as they are, because they describe how the site joined the exchange.
- name: Write the site's settings
  ansible.builtin.blockinfile:
    path: "{{ eb_config }}"
    marker: "# {mark} of the settings that Ansible manages"
    block: "{{ lookup('ansible.builtin.template', 'properties.j2', template_vars={'settings': everbook_site_settings}) }}"
    validate: "{{ eb_release ~ '/bin/everbook config check --config %s' if eb_host.running and eb_voters[1:] else omit }}"
  # The file holds the cluster secret.
  diff: false
