apiVersion: v2
name: greeter
description: A Deployment with what belongs to it, and a hook
version: 1.2.3
appVersion: "9"
