module api-facts

go 1.27.0
