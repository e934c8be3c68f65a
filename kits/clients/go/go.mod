module binnacle.io/binnacletest

// A higher version would force every module that uses the package to raise its own.
go 1.23
