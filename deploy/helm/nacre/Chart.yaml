apiVersion: v2
name: nacre
description: A service registry that speaks Nacos' protocols
type: application
version: 0.4.0-dev
appVersion: 0.4.0-dev
