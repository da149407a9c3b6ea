using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ClusterPanel.Infrastructure.Persistence.Configurations;

internal sealed class ApplyRowConfiguration : IEntityTypeConfiguration<ApplyRow>
{
    public void Configure(EntityTypeBuilder<ApplyRow> builder)
    {
        builder.Property(r => r.Id).ValueGeneratedNever();
        builder.Property(r => r.Apply).HasConversion<JsonColumn<Apply>, JsonColumnComparer<Apply>>();
        builder.Property(r => r.Version).IsConcurrencyToken();
        builder.HasOne<Cluster>().WithMany().HasForeignKey(r => r.ClusterId).OnDelete(DeleteBehavior.Cascade);
    }
}
