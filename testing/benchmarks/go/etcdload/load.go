package main

import (
	"context"
	crand "crypto/rand"
	"fmt"
	"math/rand/v2"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
)

const (
	keyCount         = 10_000
	putsPerTxn       = 100
	watchesPerStream = 100
	watchedWriters   = 64
)

type load struct {
	connections []*grpc.ClientConn
	value       []byte
}

func newLoad(connections []*grpc.ClientConn) load {
	value := make([]byte, *valueBytes)
	crand.Read(value)
	return load{connections, value}
}

func key(folder string, number int) []byte {
	return fmt.Appendf(nil, "/load/%s/%08d", folder, number)
}

func (l load) connection(client int) *grpc.ClientConn {
	return l.connections[client%len(l.connections)]
}

func (l load) put(ctx context.Context, client int, key []byte) error {
	_, err := pb.NewKVClient(l.connection(client)).Put(ctx, &pb.PutRequest{Key: key, Value: l.value})
	return err
}

func (l load) fill(ctx context.Context) error {
	for first := 0; first < keyCount; first += putsPerTxn {
		txn := &pb.TxnRequest{}
		for i := range putsPerTxn {
			put := &pb.PutRequest{Key: key("keys", first+i), Value: l.value}
			txn.Success = append(txn.Success, &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}})
		}
		if _, err := pb.NewKVClient(l.connection(0)).Txn(ctx, txn); err != nil {
			return err
		}
	}
	return nil
}

func (l load) puts(ctx context.Context, clients int) (result, error) {
	return measure(clients, func(client int) error { return l.put(ctx, client, key("keys", rand.IntN(keyCount))) })
}

func (l load) ranges(ctx context.Context, clients int) (result, error) {
	return measure(clients, func(client int) error {
		request := &pb.RangeRequest{Key: key("keys", rand.IntN(keyCount))}
		response, err := pb.NewKVClient(l.connection(client)).Range(ctx, request)
		if err == nil && len(response.Kvs) != 1 {
			return fmt.Errorf("%s is missing", request.Key)
		}
		return err
	})
}

func (l load) sharedKey(ctx context.Context, watches int) (result, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	shared := key("shared", 0)
	events := make(chan struct{}, watches)
	err := l.watch(ctx, fail, watches, func(int) ([]byte, chan<- struct{}) { return shared, events })
	if err != nil {
		return result{}, err
	}
	measured, err := measure(1, func(client int) error { return l.putAndAwait(ctx, client, shared, events, watches) })
	measured.operations *= watches
	return measured, err
}

func (l load) ownKeys(ctx context.Context, watches int) (result, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	writers := min(watchedWriters, watches)
	events := make([]chan struct{}, writers)
	for i := range events {
		events[i] = make(chan struct{}, 1)
	}
	err := l.watch(ctx, fail, watches, func(i int) ([]byte, chan<- struct{}) { return key("own", i), events[i%writers] })
	if err != nil {
		return result{}, err
	}
	return measure(writers, func(client int) error {
		own := key("own", rand.IntN(watches/writers)*writers+client)
		return l.putAndAwait(ctx, client, own, events[client], 1)
	})
}

func (l load) putAndAwait(ctx context.Context, client int, key []byte, events <-chan struct{}, count int) error {
	if err := l.put(ctx, client, key); err != nil {
		return err
	}
	for range count {
		select {
		case <-events:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

// watch returns when all watches are created. Of each, target tells the key and where its events are announced.
func (l load) watch(ctx context.Context, fail func(error), count int, target func(int) ([]byte, chan<- struct{})) error {
	for first := 0; first < count; first += watchesPerStream {
		stream, err := pb.NewWatchClient(l.connection(first / watchesPerStream)).Watch(ctx)
		if err != nil {
			return err
		}
		var inOrder []chan<- struct{}
		for i := first; i < min(first+watchesPerStream, count); i++ {
			key, events := target(i)
			inOrder = append(inOrder, events)
			create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: key}}
			if err := stream.Send(&pb.WatchRequest{RequestUnion: create}); err != nil {
				return err
			}
		}
		byID := map[int64]chan<- struct{}{}
		for _, events := range inOrder {
			created, err := stream.Recv()
			if err != nil {
				return err
			}
			if !created.Created || created.Canceled {
				return fmt.Errorf("no watch was created: %v", created)
			}
			byID[created.WatchId] = events
		}
		go func() { fail(announce(stream, byID)) }()
	}
	return nil
}

func announce(stream pb.Watch_WatchClient, byID map[int64]chan<- struct{}) error {
	for {
		response, err := stream.Recv()
		if err != nil {
			return err
		}
		if response.Canceled {
			return fmt.Errorf("a watch has ended: %v", response)
		}
		for range response.Events {
			byID[response.WatchId] <- struct{}{}
		}
	}
}
