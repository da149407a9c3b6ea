using Microsoft.JSInterop;

namespace ClusterPanel.Web.Components.Layout;

/// <summary>Lets <c>fields.js</c> find out whether its page's events have reached the panel.</summary>
public static class Receipt
{
    /// <summary>A connection keeps its order, so the answer to this call confirms all that was sent before it.</summary>
    [JSInvokable]
    public static void Acknowledge() { }
}
