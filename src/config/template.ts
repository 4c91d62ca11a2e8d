/** Files that a tool has yet to write its values into (Ansible, Puppet, Salt, Helm), given as if they were finished. */

/** `{{ x }}`, `{% for %}`, `<%= x %>` */
export const TEMPLATE = /\{\{|\{%|<%/;

export const FILL_IN =
  'This is an unrendered template. Specify the rendered file, or replace the placeholders with values.';
