using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Core.Hosts;

/// <summary>An SSH host key in the form that users compare.</summary>
/// <param name="Algorithm">Key type, for example <c>ssh-ed25519</c> (RFC 8709).</param>
/// <param name="Fingerprint">OpenSSH's format: <c>SHA256:</c> and the unpadded base64 of the key's SHA-256.</param>
public sealed record HostKey(string Algorithm, string Fingerprint)
{
    /// <summary>Reads a key in the SSH wire format (RFC 4253 §6.6). Its first string is its type.</summary>
    /// <param name="blob">At least the length of the first string, 4 bytes.</param>
    public static HostKey Read(byte[] blob)
    {
        var length = BinaryPrimitives.ReadUInt32BigEndian(blob);
        var algorithm = Encoding.ASCII.GetString(blob, 4, (int)Math.Min(length, blob.Length - 4));
        return new HostKey(algorithm, "SHA256:" + Convert.ToBase64String(SHA256.HashData(blob)).TrimEnd('='));
    }

    /// <summary>Algorithm and fingerprint, for messages.</summary>
    public override string ToString() => $"{Algorithm} {Fingerprint}";
}
