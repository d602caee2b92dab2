include: [c.yaml]
