## Step: starts Pacemaker with the former CIB. Pacemaker accepts a cib.xml without a digest, and drops its status section.
if ! systemctl --quiet is-active pacemaker.service; then
  cp @cib@ @cib@.new
  CIB_file=@cib@.new crm_attribute --name maintenance-mode --update true
  rm -f /var/lib/pacemaker/cib/*
  install -o hacluster -g haclient -m 600 @cib@.new /var/lib/pacemaker/cib/cib.xml
  sync /var/lib/pacemaker/cib/cib.xml
  systemctl restart corosync.service
  systemctl start pacemaker.service
fi
