module binnacle.io/binnacletest

go 1.23
