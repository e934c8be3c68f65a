module api-facts

go 1.26.4
