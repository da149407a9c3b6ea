using System.Security.Cryptography;
using System.Text;
using Renci.SshNet;
using Renci.SshNet.Security;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Shares private keys that have a passphrase among the connections that use them. Decrypting such a key is slow on purpose, and would cost
/// the panel more CPU time than the rest of a login.
/// </summary>
internal sealed class DecryptedKeys
{
    private readonly Lock _lock = new();

    // By the hash of key and passphrase. Only connections keep a decrypted key in memory.
    private readonly Dictionary<string, WeakReference<SharedKey>> _keys = [];

    /// <summary>Opens a stored key like <see cref="PrivateKeys.Open"/>.</summary>
    public IPrivateKeySource Open(string privateKey, string? passphrase)
    {
        if (string.IsNullOrEmpty(passphrase))
        {
            return PrivateKeys.Open(privateKey, null);
        }

        var id = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{privateKey}\0{passphrase}")));
        lock (_lock)
        {
            if (_keys.TryGetValue(id, out var known) && known.TryGetTarget(out var open))
            {
                return open;
            }

            var key = new SharedKey(PrivateKeys.Open(privateKey, passphrase));
            foreach (var unused in _keys.Where(k => !k.Value.TryGetTarget(out _)).Select(k => k.Key).ToList())
            {
                _keys.Remove(unused);
            }

            _keys[id] = new(key);
            return key;
        }
    }

    private sealed class SharedKey : IPrivateKeySource
    {
        private readonly Lock _signing = new();

        public SharedKey(PrivateKeyFile key) => HostKeyAlgorithms = [.. key.HostKeyAlgorithms.Select(a => new Algorithm(this, a))];

        public IReadOnlyCollection<HostAlgorithm> HostKeyAlgorithms { get; }

        /// <summary>Signs for one connection at a time, because SSH.NET does not promise more. Keeps the shared key in memory.</summary>
        private sealed class Algorithm(SharedKey key, HostAlgorithm inner) : HostAlgorithm(inner.Name)
        {
            public override byte[] Data => inner.Data;

            public override byte[] Sign(byte[] data)
            {
                lock (key._signing)
                {
                    return inner.Sign(data);
                }
            }

            public override bool VerifySignature(byte[] data, byte[] signature) => inner.VerifySignature(data, signature);
        }
    }
}
