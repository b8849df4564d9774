apiVersion: v2
name: nacre
description: A service registry that speaks Nacos' protocols
type: application
version: 0.3.0
appVersion: 0.3.0
