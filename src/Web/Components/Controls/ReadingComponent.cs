using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Controls;

/// <summary>A component whose reads end when the user leaves it. Blazor ignores a handler that ends by cancellation.</summary>
public abstract class ReadingComponent : ComponentBase, IDisposable
{
    // Not disposed: it has no timer, and a handler that is still running may ask for its token.
    private readonly CancellationTokenSource _leaving = new();

    /// <summary>Canceled when the user leaves. A change that must complete anyway gets <see cref="CancellationToken.None"/>.</summary>
    protected CancellationToken Leaving => _leaving.Token;

    public virtual void Dispose()
    {
        _leaving.Cancel();
        GC.SuppressFinalize(this);
    }
}
