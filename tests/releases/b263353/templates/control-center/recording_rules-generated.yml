groups: [{ name: own-recording-rules, rules: [] }]
