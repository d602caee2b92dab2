cluster: erp
nodes:
  node1: { ssh: "root@10.1.0.5" }
