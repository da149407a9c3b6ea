using System.Runtime.InteropServices;
using System.Text;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]

namespace ClusterPanel.Balancer;

/// <summary>
/// The functions of libc that the program needs. .NET's own classes for sockets, processes and the console would need several threads and
/// more memory than all the rest.
/// </summary>
internal static unsafe partial class Libc
{
    public const short Readable = 1;
    public const short Writable = 4;

    private const int Internet = 2;
    private const int Netlink = 16;
    private const int Stream = 1;
    private const int Datagrams = 2;
    private const int Raw = 3;
    private const int NonBlocking = 0x800;
    private const int CloseOnExec = 0x80000;
    private const int StandardOutput = 1;
    private const int Tcp = 6;
    private const int TcpInfo = 11;
    private const int Established = 1;

    /// <summary>Opens a connection without waiting for it. Returns its socket, on which the first write reports an error.</summary>
    public static int Connect(string address, int port)
    {
        var socket = OpenSocket(Internet, Stream | NonBlocking | CloseOnExec, 0);
        var to = new InternetAddress
        {
            Family = Internet,
            Port = (ushort)(((port & 0xff) << 8) | (port >> 8)),
            Address = ParseAddress(address),
            Rest = 0,
        };
        _ = Connect(socket, &to, sizeof(InternetAddress));
        return socket;
    }

    /// <summary>True if the other host has accepted the connection, and has acknowledged all that was sent.</summary>
    public static bool HasAcknowledged(int socket)
    {
        // The beginning of the structure tcp_info (linux/tcp.h): the first byte is the state, the last number that of open packets.
        var info = stackalloc uint[7];
        var length = 7 * sizeof(uint);
        return GetOption(socket, Tcp, TcpInfo, info, &length) == 0 && (byte)info[0] == Established && info[6] == 0;
    }

    /// <summary>The address from which this host sends to another one, or 0 if it cannot. Sends nothing.</summary>
    public static uint SourceFor(uint address)
    {
        var socket = OpenDatagrams();
        var to = new InternetAddress
        {
            Family = Internet,
            Port = 1,
            Address = address,
            Rest = 0,
        };
        var from = default(InternetAddress);
        var length = sizeof(InternetAddress);
        var isKnown = Connect(socket, &to, length) == 0 && GetName(socket, &from, &length) == 0;
        _ = Close(socket);
        return isKnown ? from.Address : 0;
    }

    /// <summary>Opens a socket for datagrams.</summary>
    public static int OpenDatagrams() => OpenSocket(Internet, Datagrams | CloseOnExec, 0);

    /// <summary>Opens a socket to a part of the kernel.</summary>
    public static int OpenNetlink(int part) => OpenSocket(Netlink, Raw | CloseOnExec, part);

    /// <summary>Prints a line, for the journal.</summary>
    public static void Print(string line)
    {
        var bytes = Encoding.UTF8.GetBytes(line + "\n");
        fixed (byte* first = bytes)
        {
            _ = Write(StandardOutput, first, (nuint)bytes.Length);
        }
    }

    /// <summary>Runs a command line with a shell, and returns its output. It has succeeded if it exits with 0.</summary>
    public static (bool Succeeded, string Output) Run(string commandLine)
    {
        var pipe = OpenPipe(commandLine, "re");
        if (pipe == 0)
        {
            return (false, "");
        }

        var output = new StringBuilder();
        var buffer = stackalloc byte[512];
        int count;
        while ((count = (int)ReadPipe(buffer, 1, 512, pipe)) > 0)
        {
            output.Append(Encoding.UTF8.GetString(buffer, count));
        }

        return (ClosePipe(pipe) == 0, output.ToString().TrimEnd('\n'));
    }

    /// <summary>An IPv4 address as it is in memory, in the network's byte order.</summary>
    [LibraryImport("libc", EntryPoint = "inet_addr", StringMarshalling = StringMarshalling.Utf8)]
    public static partial uint ParseAddress(string address);

    /// <summary>Waits until one of the sockets has an event. Ignores negative ones.</summary>
    [LibraryImport("libc", EntryPoint = "poll")]
    public static partial int Wait(SocketEvents* sockets, nuint count, int milliseconds);

    [LibraryImport("libc", EntryPoint = "close")]
    public static partial int Close(int socket);

    [LibraryImport("libc", EntryPoint = "send", SetLastError = true)]
    public static partial nint Send(int socket, byte* bytes, nuint count, int flags);

    [LibraryImport("libc", EntryPoint = "recv", SetLastError = true)]
    public static partial nint Receive(int socket, byte* bytes, nuint count, int flags);

    [LibraryImport("libc", EntryPoint = "getsockopt")]
    public static partial int GetOption(int socket, int level, int name, void* value, int* length);

    /// <summary>Lets writes to closed connections fail instead of ending the program.</summary>
    public static void IgnoreBrokenPipes() => _ = SetSignal(13, 1);

    [LibraryImport("libc", EntryPoint = "socket")]
    private static partial int OpenSocket(int family, int type, int protocol);

    [LibraryImport("libc", EntryPoint = "connect")]
    private static partial int Connect(int socket, InternetAddress* to, int length);

    [LibraryImport("libc", EntryPoint = "getsockname")]
    private static partial int GetName(int socket, InternetAddress* name, int* length);

    [LibraryImport("libc", EntryPoint = "write")]
    private static partial nint Write(int file, byte* bytes, nuint count);

    [LibraryImport("libc", EntryPoint = "popen", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint OpenPipe(string commandLine, string mode);

    [LibraryImport("libc", EntryPoint = "fread")]
    private static partial nuint ReadPipe(byte* to, nuint size, nuint count, nint pipe);

    [LibraryImport("libc", EntryPoint = "pclose")]
    private static partial int ClosePipe(nint pipe);

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetSignal(int signal, nint handler);

    /// <summary>A socket to wait for, and what has happened there.</summary>
    [StructLayout(LayoutKind.Sequential)]
    public struct SocketEvents
    {
        public int Socket;
        public short Wanted;
        public short Seen;
    }

    [StructLayout(LayoutKind.Sequential)]
    private struct InternetAddress
    {
        public ushort Family;
        public ushort Port;
        public uint Address;
        public ulong Rest;
    }
}
