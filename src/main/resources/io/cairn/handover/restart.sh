## Step: stops a service through its agent, and starts its unit. The marker spares a repeated run the restart.
if [ ! -e @marker@ ]; then
  crm_resource --resource @resource@ --force-stop --force
  systemctl restart -- @unit@
  @isRunning@
  : > @marker@
fi
