namespace: everbook
name: exchange
version: 0.4.0
license: [Apache-2.0]
description: Deploys, upgrades and repairs an Everbook exchange.
readme: README.md
authors: [The Everbook project]
tags: [application, linux]
