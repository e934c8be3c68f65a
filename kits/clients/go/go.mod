module binnacle.io/binnacletest

go 1.27.0
