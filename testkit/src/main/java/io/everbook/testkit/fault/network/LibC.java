package io.everbook.testkit.fault.network;

import jnr.ffi.LibraryLoader;
import jnr.ffi.Runtime;

/**
 * The Linux C library functions that the relay uses. The interface is public only because the native binding requires
 * it. Addresses refer to off-heap memory.
 */
public interface LibC {
    /** Open for reading and writing, without ever blocking: {@code O_RDWR | O_NONBLOCK}. */
    int READ_WRITE_NONBLOCK = 0x802;

    /** Nothing to read now. */
    int EAGAIN = 11;

    /** The call was interrupted by a signal. */
    int EINTR = 4;

    /** The library. */
    LibC INSTANCE = LibraryLoader.create(LibC.class).load("c");

    /**
     * Opens a file.
     *
     * @return the descriptor, or -1.
     */
    int open(String path, int flags);

    /**
     * Controls a device.
     *
     * @param fd the file descriptor.
     * @param address the address of the request's argument.
     * @return 0, or -1.
     */
    int ioctl(int fd, long request, long address);

    /**
     * Calls {@code read(2)}.
     *
     * @param fd the file descriptor.
     * @param address the address of the buffer.
     * @param length the capacity of the buffer.
     * @return how many bytes, 0 at the end, or -1.
     */
    long read(int fd, long address, long length);

    /**
     * Calls {@code write(2)}.
     *
     * @param fd the file descriptor.
     * @param address the address of the buffer.
     * @param length in bytes.
     * @return how many bytes, or -1.
     */
    long write(int fd, long address, long length);

    /**
     * Waits until a descriptor is ready or the time is over.
     *
     * @param descriptors address of an array of {@code struct pollfd}.
     * @param timeout address of a {@code struct timespec}, 0 for as long as it takes.
     * @param signals address of a signal mask, or 0.
     * @return how many are ready, or -1.
     */
    int ppoll(long descriptors, long count, long timeout, long signals);

    /** {@return the {@code errno} of this thread's last failed call} */
    static int errno() {
        return Runtime.getSystemRuntime().getLastError();
    }
}
