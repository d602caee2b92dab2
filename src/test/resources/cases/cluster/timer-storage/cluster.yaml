cluster: jobs
nodes:
  n1: { ssh: root@10.1.0.5 }
layers:
  app:  { type: service, nodes: [n1], unit: app }
  tidy: { type: timer, over: app, every: daily, run: tidy }
