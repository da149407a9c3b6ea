using System.Buffers.Binary;
using System.Text;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Private keys as ssh-keygen, OpenSSL and PuTTYgen write them. No host knows them.</summary>
public static class SampleKeys
{
    /// <summary>The passphrase of the encrypted ones.</summary>
    public const string Passphrase = "open sesame";

    /// <summary>The public half of all PuTTY keys here.</summary>
    public const string PuttyPublic =
        "ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBN8Ppz0M0Q2u4LMDMu1HiE80m65LvQJzBr+Yln"
        + "Y2ucI3K+AW1CdO/VDLCwlwYSBDLaH+SleUkwWhNDWE3+hjPVM=";

    /// <summary>The fingerprint of <see cref="PuttyPublic"/>.</summary>
    public const string PuttyFingerprint = "SHA256:CTOTxEDOWGS/GP6ZF/0N9G2Lmv/UxTSE1sfVhoY8zK4";

    /// <summary>Version 2, encrypted, with a comment that looks like a line break.</summary>
    public const string Putty2Encrypted = """
        PuTTY-User-Key-File-2: ecdsa-sha2-nistp256
        Encryption: aes256-cbc
        Comment: CORP\nina
        Public-Lines: 3
        AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBN8Ppz0M0Q2u
        4LMDMu1HiE80m65LvQJzBr+YlnY2ucI3K+AW1CdO/VDLCwlwYSBDLaH+SleUkwWh
        NDWE3+hjPVM=
        Private-Lines: 1
        GpyX/tTofTsGXExN5vG9cWw5L7EHOsadu6MJ8JEWd5bQ9MJSbLWiiYpRC/WmcdLk
        Private-MAC: 402803bec7288de9e5bf6a301cc9d5d7d3a18242

        """;

    /// <summary>Version 3.</summary>
    public const string Putty3 = """
        PuTTY-User-Key-File-3: ecdsa-sha2-nistp256
        Encryption: none
        Comment: nina 2024
        Public-Lines: 3
        AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBN8Ppz0M0Q2u
        4LMDMu1HiE80m65LvQJzBr+YlnY2ucI3K+AW1CdO/VDLCwlwYSBDLaH+SleUkwWh
        NDWE3+hjPVM=
        Private-Lines: 1
        AAAAIAKah9eYAmLsacl1a8XnfsCG/D2+YPF+6DFspn1R7FAm
        Private-MAC: 94d692129cde79de2b7cc2369d1877141387b3d500a52b558708af77a88567e3

        """;

    /// <summary>Version 3, encrypted.</summary>
    public const string Putty3Encrypted = """
        PuTTY-User-Key-File-3: ecdsa-sha2-nistp256
        Encryption: aes256-cbc
        Comment: nina 2024
        Public-Lines: 3
        AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBN8Ppz0M0Q2u
        4LMDMu1HiE80m65LvQJzBr+YlnY2ucI3K+AW1CdO/VDLCwlwYSBDLaH+SleUkwWh
        NDWE3+hjPVM=
        Key-Derivation: Argon2id
        Argon2-Memory: 64
        Argon2-Passes: 2
        Argon2-Parallelism: 1
        Argon2-Salt: ceb20772e0c9d240c75eb26b0e37abee
        Private-Lines: 1
        yFJWSaDrfoNEoxne6koyAYUC8HShZGWI70u3eUTg1bL/KesDNl3OQ3yRHQk1K/Pb
        Private-MAC: 64964d71ed166ecf4136d940ee16d56a9db5296dd8169797f4de59ca6ea59540

        """;

    /// <summary>A file of ssh-keygen. Its form is right, but it contains no usable key.</summary>
    /// <param name="type">The type of the key, as in SSH.</param>
    public static string OpenSsh(string type = "ssh-ed25519")
    {
        byte[] publicKey = [.. Field(Encoding.ASCII.GetBytes(type)), .. Field(new byte[32])];
        byte[] content =
        [
            .. "openssh-key-v1\0"u8,
            .. Field("none"u8),
            .. Field("none"u8),
            .. Field([]),
            .. (byte[])[0, 0, 0, 1],
            .. Field(publicKey),
            .. Field(new byte[136]),
        ];
        return Pem("OPENSSH PRIVATE KEY", content, "", 70);
    }

    /// <summary>A PEM file with this content.</summary>
    public static string Pem(string label, byte[] content, string header = "", int width = 64)
    {
        var lines = Convert.ToBase64String(content).Chunk(width).Select(line => new string(line));
        return $"-----BEGIN {label}-----\n{header}{string.Join('\n', lines)}\n-----END {label}-----\n";
    }

    private static byte[] Field(ReadOnlySpan<byte> value)
    {
        var field = new byte[sizeof(int) + value.Length];
        BinaryPrimitives.WriteInt32BigEndian(field, value.Length);
        value.CopyTo(field.AsSpan(sizeof(int)));
        return field;
    }
}
