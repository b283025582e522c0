apiVersion: v2
name: quorate
description: A dashboard for the health of distributed clusters
type: application
version: 0.5.0
appVersion: 0.5.0
