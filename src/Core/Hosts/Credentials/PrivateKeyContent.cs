using System.Buffers.Binary;
using System.Formats.Asn1;
using System.Text;

namespace ClusterPanel.Core.Hosts;

/// <summary>Finds out whether a private key is complete and of a supported kind, as far as one can see without its passphrase.</summary>
internal static class PrivateKeyContent
{
    private static readonly string[] SshTypes =
    [
        "ssh-ed25519",
        "ssh-rsa",
        "ecdsa-sha2-nistp256",
        "ecdsa-sha2-nistp384",
        "ecdsa-sha2-nistp521",
    ];

    // P-256, P-384 and P-521 (RFC 5656). SSH.NET would accept any other curve of the same size, and servers would then reject the login.
    private static readonly string[] Curves = ["1.2.840.10045.3.1.7", "1.3.132.0.34", "1.3.132.0.35"];

    // The curve in the format of RFC 5915.
    private static readonly Asn1Tag Parameters = new(TagClass.ContextSpecific, 0, isConstructed: true);

    /// <summary>What is wrong with the decoded content of a PEM file, or null.</summary>
    /// <param name="label">The file's label, such as <c>RSA PRIVATE KEY</c>.</param>
    /// <param name="isEncrypted">True if the content is encrypted as a whole, so that only the label says something about it.</param>
    public static Message? Problem(string label, bool isEncrypted, byte[] content)
    {
        try
        {
            return label switch
            {
                "DSA PRIVATE KEY" => PrivateKeyMessages.Dsa,
                _ when isEncrypted => null,
                "OPENSSH PRIVATE KEY" => OpenSsh(content),
                "PRIVATE KEY" => Pkcs8(Sequence(content)),
                "EC PRIVATE KEY" => Ec(Sequence(content)),
                "RSA PRIVATE KEY" or "ENCRYPTED PRIVATE KEY" => Sequence(content).HasData ? null : PrivateKeyMessages.Incomplete,
                _ => null,
            };
        }
        catch (AsnContentException)
        {
            return PrivateKeyMessages.Incomplete;
        }
    }

    /// <summary>What is wrong with a key of this type, named as in SSH, or null.</summary>
    public static Message? TypeProblem(string type) =>
        SshTypes.Contains(type) ? null
        : type.StartsWith("sk-", StringComparison.Ordinal) ? PrivateKeyMessages.SecurityKey
        : type == "ssh-dss" ? PrivateKeyMessages.Dsa
        : PrivateKeyMessages.OtherKind;

    // Throws if a part is missing, because the length is at the beginning.
    private static AsnReader Sequence(byte[] content) => new AsnReader(content, AsnEncodingRules.BER).ReadSequence();

    private static Message? Pkcs8(AsnReader key)
    {
        key.ReadInteger();
        var algorithm = key.ReadSequence();
        return algorithm.ReadObjectIdentifier() switch
        {
            // RSA and Ed25519.
            "1.2.840.113549.1.1.1" or "1.3.101.112" => null,
            "1.2.840.10045.2.1" => Curve(algorithm),
            "1.2.840.10040.4.1" => PrivateKeyMessages.Dsa,
            _ => PrivateKeyMessages.OtherKind,
        };
    }

    private static Message? Ec(AsnReader key)
    {
        key.ReadInteger();
        key.ReadOctetString();
        return key.HasData && key.PeekTag() == Parameters ? Curve(key.ReadSequence(Parameters)) : null;
    }

    private static Message? Curve(AsnReader parameters) =>
        parameters.PeekTag() == Asn1Tag.ObjectIdentifier && Curves.Contains(parameters.ReadObjectIdentifier())
            ? null
            : PrivateKeyMessages.OtherCurve;

    // https://github.com/openssh/openssh-portable/blob/master/PROTOCOL.key
    private static Message? OpenSsh(ReadOnlySpan<byte> rest)
    {
        var magic = "openssh-key-v1\0"u8;
        if (!rest.StartsWith(magic))
        {
            return PrivateKeyMessages.Incomplete;
        }

        rest = rest[magic.Length..];

        // Cipher, key derivation and its options. The number of keys follows, which is always 1.
        for (var i = 0; i < 3; i++)
        {
            if (!TryRead(ref rest, out _))
            {
                return PrivateKeyMessages.Incomplete;
            }
        }

        rest = rest[Math.Min(sizeof(uint), rest.Length)..];
        return TryRead(ref rest, out var publicKey) && TryRead(ref rest, out _) && TryRead(ref publicKey, out var type)
            ? TypeProblem(Encoding.ASCII.GetString(type))
            : PrivateKeyMessages.Incomplete;
    }

    // A string of the SSH protocol (RFC 4251 §5).
    private static bool TryRead(ref ReadOnlySpan<byte> rest, out ReadOnlySpan<byte> value)
    {
        value = default;
        if (!BinaryPrimitives.TryReadUInt32BigEndian(rest, out var length) || length > rest.Length - sizeof(uint))
        {
            return false;
        }

        value = rest.Slice(sizeof(uint), (int)length);
        rest = rest[(sizeof(uint) + (int)length)..];
        return true;
    }
}
