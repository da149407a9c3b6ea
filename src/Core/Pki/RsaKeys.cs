using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace ClusterPanel.Core.Pki;

/// <summary>
/// New RSA keys. Creating one takes a busy server up to several seconds, and a master needs about a dozen before it can join. The panel
/// therefore creates them while the hosts receive the package. They are only in memory.
/// </summary>
/// <param name="create">Creates a key.</param>
public sealed class RsaKeys(Func<RSA> create)
{
    // kubeadm's key size (NewPrivateKey), which every version of Kubernetes supports.
    private const int Bits = 2048;

    // Keys that nobody takes, because the deployment was stopped, are for the next one.
    private const int MaxInAdvance = 100;

    private readonly ConcurrentQueue<RSA> _inAdvance = new();
    private int _missing;

    /// <summary>Keys from <see cref="Create"/>.</summary>
    public RsaKeys()
        : this(Create) { }

    /// <summary>A key that was created in advance, or a new one. The caller disposes it.</summary>
    public RSA Take() => _inAdvance.TryDequeue(out var key) ? key : create();

    /// <summary>Creates keys in the background, one after the other.</summary>
    /// <param name="count">The number of keys that will be needed in addition.</param>
    public void Prepare(int count)
    {
        if (Interlocked.Add(ref _missing, count) == count)
        {
            _ = Task.Factory.StartNew(CreateMissing, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
    }

    /// <summary>A new key of kubeadm's size.</summary>
    public static RSA Create()
    {
        var key = RSA.Create(Bits);
        // .NET creates the key at its first use.
        _ = key.ExportParameters(includePrivateParameters: false);
        return key;
    }

    private void CreateMissing()
    {
        do
        {
            if (_inAdvance.Count < MaxInAdvance)
            {
                _inAdvance.Enqueue(create());
            }
        } while (Interlocked.Decrement(ref _missing) > 0);
    }
}
