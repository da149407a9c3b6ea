using System.Runtime.InteropServices;

namespace ClusterPanel.Balancer;

/// <summary>
/// The functions of Mbed TLS 3.6 that the program needs. build/balancer links the library into it. OpenSSL would need more memory than all
/// the rest of the program.
/// </summary>
internal static unsafe partial class MbedTls
{
    public const int WantsToRead = -0x6900;
    public const int WantsToWrite = -0x6880;

    // Callers allocate the library's structures. None of them has half this size.
    private const nuint Structure = 2048;
    private const int Client = 0;
    private const int Stream = 0;
    private const int DefaultAlgorithms = 0;
    private const int VerificationRequired = 2;
    private const int SocketFailed = -0x4C;
    private const int TryAgain = 11;

    /// <summary>
    /// Creates what all connections share. They accept only certificates of this CA, which can be an intermediate one. Returns 0 if the
    /// library does not work here, or does not understand the CA's certificate.
    /// </summary>
    public static nint CreateContext(string? caPath)
    {
        var (context, authorities) = (Allocate(), Allocate());
        InitializeContext(context);
        InitializeCertificates(authorities);
        if (Initialize() != 0 || SetDefaults(context, Client, Stream, DefaultAlgorithms) != 0)
        {
            return 0;
        }

        SetRandom(context, &Random, 0);
        SetVerification(context, VerificationRequired);
        SetAuthorities(context, authorities, 0);

        // Without its certificate, no master counts as ready.
        return File.Exists(caPath) && LoadCertificates(authorities, caPath) != 0 ? 0 : context;
    }

    /// <summary>Starts TLS on a socket. The server's certificate must be valid for the address.</summary>
    public static nint CreateConnection(nint context, int socket, string address)
    {
        var connection = Allocate();
        InitializeConnection(connection);
        if (SetContext(connection, context) != 0 || SetName(connection, address) != 0)
        {
            throw new InsufficientMemoryException();
        }

        SetAccess(connection, socket, &Send, &Receive, 0);
        return connection;
    }

    /// <summary>Frees a connection. Its socket stays open.</summary>
    public static void Free(nint connection)
    {
        FreeParts(connection);
        NativeMemory.Free((void*)connection);
    }

    /// <summary>Continues the handshake. Returns 0 when it is complete, or else what it waits for, or an error.</summary>
    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_handshake")]
    public static partial int Connect(nint connection);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_read")]
    public static partial int Read(nint connection, byte* to, nuint count);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_write")]
    public static partial int Write(nint connection, byte* from, nuint count);

    private static nint Allocate() => (nint)NativeMemory.Alloc(Structure);

    [UnmanagedCallersOnly]
    private static int Send(nint socket, byte* from, nuint count) => Result(Libc.Send((int)socket, from, count, 0), WantsToWrite);

    [UnmanagedCallersOnly]
    private static int Receive(nint socket, byte* to, nuint count) => Result(Libc.Receive((int)socket, to, count, 0), WantsToRead);

    [UnmanagedCallersOnly]
    private static int Random(nint state, byte* to, nuint count) => GenerateRandom(to, count);

    private static int Result(nint count, int wanted) =>
        count >= 0 ? (int)count
        : Marshal.GetLastPInvokeError() == TryAgain ? wanted
        : SocketFailed;

    [LibraryImport("libmbedcrypto", EntryPoint = "psa_crypto_init")]
    private static partial int Initialize();

    [LibraryImport("libmbedcrypto", EntryPoint = "psa_generate_random")]
    private static partial int GenerateRandom(byte* to, nuint count);

    [LibraryImport("libmbedx509", EntryPoint = "mbedtls_x509_crt_init")]
    private static partial void InitializeCertificates(nint certificates);

    [LibraryImport("libmbedx509", EntryPoint = "mbedtls_x509_crt_parse_file", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int LoadCertificates(nint certificates, string path);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_config_init")]
    private static partial void InitializeContext(nint context);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_config_defaults")]
    private static partial int SetDefaults(nint context, int side, int transport, int algorithms);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_conf_rng")]
    private static partial void SetRandom(nint context, delegate* unmanaged<nint, byte*, nuint, int> random, nint state);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_conf_authmode")]
    private static partial void SetVerification(nint context, int mode);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_conf_ca_chain")]
    private static partial void SetAuthorities(nint context, nint certificates, nint revoked);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_init")]
    private static partial void InitializeConnection(nint connection);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_setup")]
    private static partial int SetContext(nint connection, nint context);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_set_hostname", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetName(nint connection, string name);

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_set_bio")]
    private static partial void SetAccess(
        nint connection,
        nint socket,
        delegate* unmanaged<nint, byte*, nuint, int> send,
        delegate* unmanaged<nint, byte*, nuint, int> receive,
        nint receiveWithTimeout
    );

    [LibraryImport("libmbedtls", EntryPoint = "mbedtls_ssl_free")]
    private static partial void FreeParts(nint connection);
}
