apiVersion: v2
name: quorate
description: A dashboard for the health of distributed clusters
type: application
version: 0.6.0
appVersion: 0.6.0
